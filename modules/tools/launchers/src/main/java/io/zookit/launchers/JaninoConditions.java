package io.zookit.launchers;

import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.Context;
import ch.qos.logback.core.joran.conditional.Condition;
import ch.qos.logback.core.joran.conditional.PropertyWrapperForScripts;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.model.conditional.IfModel;
import ch.qos.logback.core.model.processor.DefaultProcessor;
import ch.qos.logback.core.model.processor.ModelHandlerException;
import ch.qos.logback.core.model.processor.ModelInterpretationContext;
import ch.qos.logback.core.model.processor.conditional.IfModelHandler;

/**
 * Reads a {@code logback.xml} that may contain {@code <if condition="...">}. The Logback of Apache ZooKeeper compiles such conditions
 * with Janino, if the operator has installed it. The bundled Logback would skip both branches.
 */
final class JaninoConditions extends JoranConfigurator {
    @Override
    protected void addModelHandlerAssociations(DefaultProcessor processor) {
        super.addModelHandlerAssociations(processor);
        processor.addHandler(IfModel.class, (context, _) -> new ConditionHandler(context));
    }

    private static final class ConditionHandler extends IfModelHandler {
        ConditionHandler(Context context) {
            super(context);
        }

        @Override
        public void handle(ModelInterpretationContext scope, Model model) throws ModelHandlerException {
            IfModel branch = (IfModel) model;
            String expression = branch.getCondition();
            // Logback would warn that it does not support the attribute.
            branch.setCondition(null);
            super.handle(scope, model);
            branch.setCondition(expression);
            if (expression == null) {
                return;
            }
            try {
                Object condition = compile(scope.subst(expression));
                ((PropertyWrapperForScripts) condition).setPropertyContainers(scope, context);
                branch.setBranchState(((Condition) condition).evaluate());
            } catch (ClassNotFoundException | NoClassDefFoundError missing) {
                branch.setBranchState(IfModel.BranchState.IN_ERROR);
                addError("The condition " + expression
                        + " needs the jars janino and commons-compiler in lib/ or on CLASSPATH");
            } catch (ReflectiveOperationException invalid) {
                branch.setBranchState(IfModel.BranchState.IN_ERROR);
                addError("Cannot compile the condition " + expression, invalid.getCause());
            }
        }

        private static Object compile(String expression) throws ReflectiveOperationException {
            ClassLoader loader = Condition.class.getClassLoader();
            Class<?> type = loader.loadClass("org.codehaus.janino.ClassBodyEvaluator");
            Object compiler = type.getConstructor().newInstance();
            type.getMethod("setParentClassLoader", ClassLoader.class).invoke(compiler, loader);
            type.getMethod("setExtendedClass", Class.class).invoke(compiler, PropertyWrapperForScripts.class);
            type.getMethod("setImplementedInterfaces", Class[].class)
                    .invoke(compiler, (Object) new Class<?>[] {Condition.class});
            type.getMethod("cook", String.class)
                    .invoke(compiler, "public boolean evaluate() { return " + expression + "; }");
            return ((Class<?>) type.getMethod("getClazz").invoke(compiler))
                    .getConstructor()
                    .newInstance();
        }
    }
}
